#!lua name=redisinfra_takeover
-- a.example:6379, b.example:6379
redis.register_function('redisinfra_takeover', function() end)
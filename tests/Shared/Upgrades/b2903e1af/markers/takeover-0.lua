#!lua name=redisinfra_takeover
-- the Service shop/old
redis.register_function('redisinfra_takeover', function() end)
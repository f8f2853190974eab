#!lua name=redisinfra_takeover
-- the servers of nutcracker.yml
redis.register_function('redisinfra_takeover', function() end)
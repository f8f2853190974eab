#!lua name=redisinfra_takeover
-- the deployment shop/old, pool main
redis.register_function('redisinfra_takeover', function() end)
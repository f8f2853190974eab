#!lua name=redisinfra_restore
-- s3://backups/orders: 20270103T160946Z-11a961  0123abcd
redis.register_function('redisinfra_restore', function() end)
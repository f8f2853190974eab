#!lua name=redisinfra_ring
-- 7 closed
--   hash: fnv1a_64
--   hash_tag: "{}"
--   distribution: ketama
--   servers:
--    - a.example:6379:1 a
--    - b.example:6380:2 b
-- other:
--   hash: fnv1a_64
--   hash_tag: "{}"
--   distribution: ketama
--   servers:
--    - a.example:6379:1 a
-- 
redis.register_function('redisinfra_ring', function() end)
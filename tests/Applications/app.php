<?php
// phpredis with one connection for each request, as under PHP-FPM.
function binding($key)
{
    return getenv("REDIS__$key");
}

function connect($mode)
{
    $login = binding('username') ? [binding('username'), binding('password')] : binding('password');
    $tls = ['cafile' => getenv('CA_FILE')];
    if ($mode == 'cluster') {
        return new RedisCluster(null, [binding('host') . ':' . binding('port')], 0, 0, false, $login, $tls);
    }
    $redis = new Redis();
    $redis->connect('tls://' . binding('host'), (int) binding('port'), 0, null, 0, 0, ['stream' => $tls]);
    $redis->auth($login);
    return $redis;
}

for ($number = (int) (microtime(true) * 1000);; $number++) {
    try {
        $redis = connect($argv[1]);
        $isWritten = $redis->rPush(getenv('LIST') . ':' . $number % 8, $number);
        echo $isWritten ? "writer ok $number\n" : "writer error {$redis->getLastError()}\n";
    } catch (Exception $error) {
        echo "writer error {$error->getMessage()}\n";
    }
    $redis = null;
    usleep(200000);
}

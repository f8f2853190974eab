"""redis-py: a writer, large pipelines and a blocking read. With the argument dump, it prints lists instead."""
import itertools
import os
import sys
import threading
import time
from os import environ as env

from redis import Redis, RedisCluster, Sentinel
from redis.driver_info import DriverInfo

tls = {"ssl": True, "ssl_ca_data": env["REDIS__certificates"]}
options = {"username": env.get("REDIS__username"), "password": env["REDIS__password"], **tls}
address = {"host": env["REDIS__host"], "port": int(env["REDIS__port"])}


def connect(mode):
    if mode == "cluster":
        return RedisCluster(**address, **options)
    if mode == "twemproxy":
        return Redis(**address, **options, driver_info=DriverInfo(name="", lib_version=""))
    if mode == "sentinels":
        sentinels = [(host, int(port)) for host, port in (s.split(":") for s in env["REDIS__sentinels"].split(","))]
        return Sentinel(sentinels, sentinel_kwargs=options).master_for(env["REDIS__masterName"], **options)
    return Redis(**address, **options)


def report(lane, text):
    os.write(1, f"{lane} {' '.join(text.split())}\n".encode())


def repeat(lane, pause, request):
    for number in itertools.count(int(time.time() * 1000)):
        try:
            if request(number) is not None:
                report(lane, f"ok {number}")
        except Exception as error:
            report(lane, f"error {type(error).__name__} {error}")
        time.sleep(pause)


def run(mode):
    redis = connect(mode)
    name = env["LIST"]

    def write_many(number):
        pipeline = redis.pipeline(transaction=False)
        for index in range(100):
            pipeline.set(f"{name}:bulk:{index}", "x" * 1000)
        return pipeline.execute()

    def enqueue(number):
        redis.rpush(f"{name}:queue", number)

    lanes = [("writer", 0.1, lambda number: redis.rpush(f"{name}:{number % 8}", number)), ("pipeline", 0.3, write_many)]
    if mode != "twemproxy":
        lanes += [("blocking", 0.2, enqueue), ("blocking", 0, lambda _: redis.blpop([f"{name}:queue"], 2))]
    for lane in lanes:
        threading.Thread(target=repeat, args=lane).start()


def dump(mode, names):
    redis = connect(mode)
    for name, index in itertools.product(names, range(8)):
        for number in redis.lrange(f"{name}:{index}", 0, -1):
            print(name, number.decode())


if __name__ == "__main__":
    if sys.argv[1] == "dump":
        dump(sys.argv[2], sys.argv[3:])
    else:
        run(sys.argv[1])

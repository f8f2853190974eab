# Follows the example of a worker in docs/reference/clients.md. It is busy most of the time.
import os
import sys
import threading


def handle(job):
    sys.stdout.write(f"{job.decode()} ok 0\n")
    sys.stdout.flush()
    time.sleep(1)


workers = []
for tag in "abc":
    queue = f"{{{tag}}}:jobs:{os.getpid()}"
    redis.rpush(queue, *[tag] * 1000)
    workers.append(threading.Thread(target=work, args=[queue]))
    workers[-1].start()
for worker in workers:
    worker.join()

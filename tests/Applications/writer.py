# Follows an example of docs/reference/clients.md.
import sys
import threading
import time


def write(tag):
    while True:
        try:
            result = f"ok {redis.incr(f'{{{tag}}}:example')}"
        except Exception as error:
            result = f"error {error!r}"
        sys.stdout.write(f"{tag} {result}\n")
        sys.stdout.flush()
        time.sleep(1)


writers = [threading.Thread(target=write, args=[tag]) for tag in "abc"]
for writer in writers:
    writer.start()
for writer in writers:
    writer.join()

# Follows the example of a subscriber in docs/reference/clients.md.
def handle(message):
    print("subscriber ok 0", flush=True)


listen("example")

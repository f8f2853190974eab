// Follows an example of docs/reference/clients.md. Like a server, it sends commands without awaiting earlier replies.
for (const tag of ["a", "b", "c"]) {
  setInterval(
    () => redis.incr(`{${tag}}:example`).then(
      count => console.log(`${tag} ok ${count}`),
      error => console.log(`${tag} error ${error.message}`)),
    1000);
}

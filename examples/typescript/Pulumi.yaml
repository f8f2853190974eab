name: typescript
description: A Redis Cluster from TypeScript, and a Secret for an application that waits for it
runtime: nodejs

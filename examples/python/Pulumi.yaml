name: python
description: A single Redis server from Python
runtime:
  name: python
  options: { virtualenv: venv }

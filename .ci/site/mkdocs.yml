# The documentation site, which the release workflow builds from docs and publishes: docs/release.md#the-site.
site_name: RedisInfra
site_description: Redis and Valkey on Kubernetes with Pulumi
site_url: !ENV SITE_URL
repo_url: !ENV REPOSITORY_URL
docs_dir: ../../docs
site_dir: bin
exclude_docs: "*.dot"
not_in_nav: adr/0*
hooks: [hooks.py, api.py]
strict: true
validation:
  anchors: warn
  omitted_files: warn
  unrecognized_links: warn
theme:
  name: material
  font: false # A reader's browser asks no other host for fonts.
  icon:
    logo: material/database
  palette:
    primary: black
  features: [content.code.copy, navigation.footer, search.highlight, toc.integrate]
extra_css: [site.css]
plugins:
  - search:
      # Finds maxMemoryPercent in "resources.maxMemoryPercent", and a code in "(RI2003)".
      separator: '[\s\-.,:;()"/]+'
markdown_extensions:
  - pymdownx.superfences
  - toc:
      permalink: true

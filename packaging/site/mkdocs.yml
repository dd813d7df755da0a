# The settings of make site. The program Site adds the pages and the sidebar, which follows docs/README.md.
site_name: Longboat
site_description: A durable key-value store with undo
use_directory_urls: false

theme:
  name: material
  font: false # Otherwise each page would load fonts from another host.
  palette:
    - {media: '(prefers-color-scheme: light)', scheme: default}
    - {media: '(prefers-color-scheme: dark)', scheme: slate}
  features: [navigation.sections, navigation.footer, search.highlight]

plugins: [search]
extra_css: [tables.css]
not_in_nav: |
  /docs/decisions/0*
  /javadoc/

markdown_extensions:
  - tables
  - pymdownx.superfences: {relaxed_headers: true} # As on GitHub, words may follow the language.
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

# A warning fails the build.
strict: true
validation:
  nav: {omitted_files: info, not_found: warn}
  links: {not_found: warn, anchors: warn, absolute_links: warn, unrecognized_links: warn}

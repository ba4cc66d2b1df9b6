# The settings of a server that is started in the project's folder.
grevy:
  jobs:
    # A job that fails is retried after 30 seconds, and again after two minutes, instead of at once.
    defaultBackoff: { initialDelay: 30s, factor: 4, maxDelay: 10m }

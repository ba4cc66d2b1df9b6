# The settings of a server that is started in the project's folder.
grevy:
  documents:
    # A document is deleted when its last case has left the history, by default 30 days after the case's end.
    deleteWithHistory: true

  jobs:
    # A job that fails is retried after 30 seconds, and again after two minutes, instead of at once.
    defaultBackoff: { initialDelay: 30s, factor: 4, maxDelay: 10m }

# The user of the benchmark has its rights for chosen processes, so the partitions have to compare them.
camunda:
  security:
    authentication:
      method: basic
    initialization:
      users:
        - { username: bench, password: a-password }
      authorizations:
        - { ownerType: USER, ownerId: bench, resourceType: MESSAGE, resourceId: paid, permissions: [CREATE] }
grevy:
  security:
    readyRoles:
      - { role: deployer, users: [bench] }
      - { role: worker, processes: [one-task, realistic], users: [bench] }
      - { role: operator, processes: [one-task, realistic], users: [bench] }

# The settings of the server. A start creates the users, groups and roles that are new here.
camunda:
  security:
    authentication:
      method: basic
    initialization:
      users:
        - { username: admin, name: Administrator, password: '${ADMIN_PASSWORD}' }
        - { username: application, name: Expense application, password: '${APPLICATION_PASSWORD}' }
        # Sample people: replace them with your own.
        - { username: ana, name: Ana Souza, email: ana@example.com, password: '${PEOPLE_PASSWORD}' }
        - { username: ben, name: Ben Okafor, email: ben@example.com, password: '${PEOPLE_PASSWORD}' }
        - { username: mia, name: Mia Müller, email: mia@example.com, password: '${PEOPLE_PASSWORD}' }
        - { username: max, name: Max Larsen, email: max@example.com, password: '${PEOPLE_PASSWORD}' }
        - { username: fay, name: Fay Chen, email: fay@example.com, password: '${PEOPLE_PASSWORD}' }
        - { username: oli, name: Oli Novak, email: oli@example.com, password: '${PEOPLE_PASSWORD}' }
      groups:
        - { groupId: employees, name: Employees, users: [ana, ben, mia, max, fay, oli] }
        - { groupId: managers, name: Managers, users: [mia, max] }
        - { groupId: finance, name: Finance, users: [fay, oli] }
      defaultRoles:
        admin: { users: [admin] }

grevy:
  documents:
    # A document is deleted when its last case has left the history, by default 30 days after the case's end.
    deleteWithHistory: true

  security:
    readyRoles:
      - { role: requester, processes: [expense-claim], groups: [employees] }
      - { role: clerk, processes: [expense-claim], groups: [managers, finance] }
      - { role: operator, processes: [expense-claim], decisions: [approvers], users: [oli] }
      - { role: worker, processes: [expense-claim], users: [application] }

  jobs:
    # A job that fails is retried after 30 seconds, and again after two minutes, instead of at once.
    defaultBackoff: { initialDelay: 30s, factor: 4, maxDelay: 10m }

  # To tell people of new, assigned and overdue tasks, name your mail server and the address for the links.
  # notifications:
  #   email:
  #     url: smtp://grevy:${SMTP_PASSWORD}@mail.example.com:587
  #     from: Expenses <tasks@example.com>
  # monitor:
  #   signIn:
  #     serverAddress: https://expenses.example.com

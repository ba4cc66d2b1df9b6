# All that the guides recommend for production. The benchmark sets the placeholders.
camunda:
  secrets.stores.file.default.path: ${SECRETS}
  security:
    authentication:
      method: basic
    initialization:
      users:
        - { username: admin, name: Administrator, password: '${PASSWORD}' }
        - { username: application, name: Claims application, password: '${PASSWORD}' }
        - { username: connectors, name: Connectors, password: '${PASSWORD}' }
        - { username: sam, name: Sam Oyelaran, email: sam@example.com, password: '${PASSWORD}' }
        - { username: ada, name: Ada Lindqvist, email: ada@example.com, password: '${PASSWORD}' }
        - { username: sen, name: Senta Brückner, email: sen@example.com, password: '${PASSWORD}' }
        - { username: oli, name: Oli Novak, email: oli@example.com, password: '${PASSWORD}' }
      groups:
        - { groupId: support, name: Support, users: [sam, oli] }
        - { groupId: adjusters, name: Adjusters, users: [ada, sen] }
        - { groupId: seniors, name: Senior adjusters, users: [sen] }
      defaultRoles:
        admin: { users: [admin] }
        connectors: { users: [connectors] }
zeebe:
  broker:
    data.backup.schedule: 0 30 2 * * *
    data.backup.retention.window: 7d
    exporters:
      records:
        className: io.grevy.exporter.JsonlExporter
        args: { path: '${RECORDS}', maxFileBytes: 20000000, maxFiles: 1 }
grevy:
  gateway.processes: 2
  rest.maskedVariables: [iban]
  documents.deleteWithHistory: true
  readModel: { retention: 30d, retentionWhileRunning: 90d }
  jobs.defaultBackoff: { initialDelay: 30s, factor: 4, maxDelay: 10m }
  monitor.signIn.serverAddress: https://grevy.example.com
  notifications.webhook: { url: '${WEBHOOK}', alerts: all }
  security:
    readyRoles:
      - { role: requester, processes: [claim], groups: [support] }
      - { role: clerk, processes: [claim, assess-item], groups: [support, adjusters, seniors] }
      - { role: operator, users: [oli] }
      - { role: worker, users: [application] }
      - { role: starter, users: [application] }

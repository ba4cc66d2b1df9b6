/** Keeps the other accounts of a machine out of the files that a server creates (ADR 156). */

/**
 * Returns the permission bits to deny. In a container (Grevy's image sets the variable `container`), the group keeps its access,
 * because volumes are shared through a group, such as the `fsGroup` of Kubernetes or the group 0 of OpenShift.
 */
function deniedBits(): number {
  return process.env['container'] === undefined ? 0o077 : 0o007;
}

/**
 * Returns the mode of a private directory. It protects the files that libraries and child processes create in it, under any
 * umask.
 */
export function privateDirectoryMode(): number {
  return 0o777 & ~deniedBits();
}

/**
 * Restricts the process's umask, so that new files are private even in directories that others may read. Only a CLI command may
 * call this, because an embedded server must not change the umask of its host application.
 */
export function restrictUmask(): void {
  const inherited = process.umask(deniedBits());
  process.umask(inherited | deniedBits());
}

// Leaves a promise that fails to nobody. Asked by a signal, it has the broker fail outside of any exporter.
process.once('SIGUSR2', () => {
  throw new Error('a mistake of the broker');
});

export default class CarelessExporter {
  configure({ configuration }) {
    if ('wrong' in configuration.args) throw new Error('it takes no arguments');
  }

  exportBatch() {
    void Promise.reject(new Error('nobody awaits this'));
  }
}

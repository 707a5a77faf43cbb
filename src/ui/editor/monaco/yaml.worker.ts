// The YAML language server, in its own worker. Vite bundles this file's imports.
// oxlint-disable-next-line import/no-unassigned-import -- it listens as soon as it is loaded
import "monaco-yaml/yaml.worker.js"

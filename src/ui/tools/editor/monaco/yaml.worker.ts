// The YAML language server, in its own worker. Vite bundles this file's imports.
// oxlint-disable-next-line import/no-unassigned-import -- importing it starts the server
import "monaco-yaml/yaml.worker.js"

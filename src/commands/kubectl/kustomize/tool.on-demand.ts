export { kustomize } from "./tool.ts"

export { readLab } from "./read-lab.ts"

export { describerOf } from "./index.ts"

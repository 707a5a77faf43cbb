export { yq } from "./yq.ts"

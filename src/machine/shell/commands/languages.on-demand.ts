export { awk } from "./awk/awk.ts"
export { jq } from "./jq/jq.ts"
export { sed, sedCommand } from "./sed/sed.ts"

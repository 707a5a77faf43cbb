export { openApiIndex, openApiV2, openApiV3 } from "./document.ts"

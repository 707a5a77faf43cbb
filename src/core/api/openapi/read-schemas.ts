import { schemas } from "./schemas.ts"

/** The schemas of all types, as JSON. The site's build replaces this module with `worker/session/download-schemas.ts`. */
export const readSchemas = (): string => schemas

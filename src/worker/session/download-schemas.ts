// Replaces `core/api/openapi/read-schemas.ts` in the site's build, because the schemas are a quarter of the engine's size.
import { download } from "./download.ts"

const magic = [...new TextEncoder().encode('{"io.k8s.')]

const url = (): URL => new URL("../../core/api/openapi/openapi-schemas.json", import.meta.url)

/** Downloads the schemas of all types, as JSON. */
export const readSchemas = (): string => new TextDecoder().decode(download("schemas", url, magic))

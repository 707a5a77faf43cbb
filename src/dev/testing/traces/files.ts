import { readFileSync } from "node:fs"
import { gunzipSync } from "node:zlib"

const folder = new URL("../../../../e2e/reference/traces/", import.meta.url)

/** The text of a recording of the reference cluster, such as `drain.jsonl`. */
export const traceText = (file: string): string => gunzipSync(readFileSync(new URL(`${file}.gz`, folder))).toString()

import { hashString } from "../../../../core/base/hash.ts"

/** Where the learner's text for an object is kept with the activity. */
export const objectTextKey = (id: string, target: string): string => `manifest/${hashString(`${id} ${target}`)}`

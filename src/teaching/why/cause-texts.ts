// oxlint-disable import/no-unassigned-import -- a rule defines its texts as it loads, and these files load every rule
import "../diagnosis/leads.ts"
import "./review/machine-files.ts"
import "./review/review.ts"
import "./review/rollback.ts"
import "./review/unused-work.ts"
import { definedTexts } from "../diagnosis/phrases.ts"

/** The English texts of all causes, by their keys in the message catalogue. */
export const causeTexts = (): ReadonlyMap<string, string> => definedTexts()

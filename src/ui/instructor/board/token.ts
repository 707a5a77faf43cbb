import { classId, linkedBoardToken } from "../../platform/class-site.ts"
import { tabStorage } from "../../platform/storage.ts"

const key = "class/token"

if (linkedBoardToken !== undefined) tabStorage.setItem(key, linkedBoardToken)

/** Only the tab that opened the private link is the instructor's, so another can join as a student. */
export const boardToken: string | undefined = (classId && tabStorage.getItem(key)) ?? undefined

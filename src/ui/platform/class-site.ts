import { linkParameters } from "../../worker/protocol/class-links.ts"

/** The id of the class, on a page that `orrery class` serves. */
export const classId: string | undefined = globalThis.document?.documentElement?.dataset["class"]

/** Takes a link's secret out of the address, before the fragment is read as a shared cluster or shows on a projector. */
function takeSecret(parameter: string, page: string): string | undefined {
  if (classId === undefined || location.search !== `?${parameter}`) return undefined
  const secret = location.hash.slice(1)
  history.replaceState(null, "", `?page=${page}`)
  return secret
}

export const linkedBoardToken = takeSecret(linkParameters.board, "class")
export const linkedPersonalCode = takeSecret(linkParameters.rejoin, "course")

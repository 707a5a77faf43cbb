import { useEffect, useState } from "react"
import { world } from "../../cluster/engine/world.ts"
import { lineText } from "../../../messages/format.ts"

const gapMillis = 2_000
/** The most lines announced at once. More would overlap, so only the newest are read. */
const announcedMax = 3

/**
 * Announces the notable lines of the event log (`marks`) to screen readers in a polite live region, at most every two
 * seconds.
 */
export function Announcer() {
  const [announcement, setAnnouncement] = useState("")
  useEffect(() => {
    let seen = world.getState().marks
    let timer: ReturnType<typeof setTimeout> | undefined
    let last = -Infinity
    const announce = (): void => {
      timer = undefined
      const { marks } = world.getState()
      const newest = seen.at(-1)
      const lastIndex = newest ? marks.indexOf(newest) : 0
      // If the last line seen is no longer in the list, the user has switched to another branch of the history. Its
      // lines are not new, so announce none.
      const fresh = lastIndex < 0 ? [] : marks.slice(newest ? lastIndex + 1 : 0)
      seen = marks
      last = performance.now()
      if (fresh.length > 0) setAnnouncement(fresh.slice(-announcedMax).map(lineText).join(" "))
    }
    const stop = world.subscribe(({ marks, booted }, before) => {
      // When another cluster opens, clear the announcement, which was about the previous one.
      if (booted !== before.booted) setAnnouncement("")
      if (marks !== seen) timer ??= setTimeout(announce, Math.max(0, last + gapMillis - performance.now()))
    })
    return () => {
      clearTimeout(timer)
      stop()
    }
  }, [])
  return (
    <output aria-live="polite" className="sr-only" data-testid="announcer">
      {announcement}
    </output>
  )
}

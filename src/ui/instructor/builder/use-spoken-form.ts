import { useEffect, useRef } from "react"
import { announce } from "../../platform/announce.ts"
import { t } from "./builder-text.ts"

/** Lets a change of focus be spoken first. */
const delayMillis = 400

/** Tells a screen reader of a new goal or step, and the heading of the form whenever `shown` changes. */
export function useSpokenForm(shown: string, goals: number, steps: number): void {
  const reported = useRef({ shown: "", goals, steps })
  useEffect(() => {
    const timer = setTimeout(() => {
      const before = reported.current
      reported.current = { shown, goals, steps }
      const heading = document.querySelector("#builder-form h2")?.textContent ?? ""
      const news = [
        goals > before.goals ? t("added>goal") : "",
        steps > before.steps ? t("added>step") : "",
        shown === before.shown ? "" : heading,
      ]
      announce(news.join(" ").trim())
    }, delayMillis)
    return () => clearTimeout(timer)
  }, [shown, goals, steps])
}

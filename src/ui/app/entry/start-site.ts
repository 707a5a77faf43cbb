import { navigation, setRouter } from "../../navigation/navigate.ts"
import { answerOtherTabs } from "../routes/other-tabs.ts"
import { routes } from "../routes/routes.ts"
import { startAutosave } from "../../cluster/saving/autosave.ts"
import { showNoticeOnce, withdrawNotice } from "../../cluster/saving/notices.ts"
import { persistence } from "../../cluster/saving/persistence.ts"
import { setFollowsCourse } from "../../view-state/settings.ts"
import { confirmLeaving } from "./confirm-leaving.ts"
import { startHistory } from "../address/history.ts"
import { recoverFromHangs } from "./recover-from-hang.ts"
import { withholdAbandonedDebriefs } from "../../learning/course/withhold-debriefs.ts"
import { followSetups } from "./follow-setups.ts"
import { keepExamClocksNoted } from "../../learning/scenario/attempts/exam-clocks.ts"
import { keepSavedRunsLogged } from "../../learning/scenario/attempts/saved-runs.ts"
import type { Screen } from "../../navigation/screen.ts"

/** Starts what the full site has and an embed lacks: saving, addresses and other tabs. Resolves when the address has opened. */
export function startSite(): Promise<unknown> {
  setRouter(routes)
  startAutosave()
  recoverFromHangs()
  answerOtherTabs()
  confirmLeaving()
  followSetups()
  keepSavedRunsLogged()
  keepExamClocksNoted()
  withholdAbandonedDebriefs()
  navigation.subscribe(({ screen }, before) => {
    if (screen === before.screen) return
    if (screen.type !== "other-tab") setFollowsCourse(screen.type !== "sandbox")
    warnOfEviction(screen)
  })
  return startHistory()
}

/** The warning waits for a page such as the course home, where it interrupts no work. */
function warnOfEviction({ type }: Screen): void {
  if (type === "page" && persistence.getState().isEvictable) showNoticeOnce("evictable", "eviction-notice-shown")
  else withdrawNotice("evictable")
}

import { useState, type ReactNode } from "react"
import { closeSharing, sharing } from "../../cluster/sharing/sharing.ts"
import { ExtraTimeLink } from "../../learning/course/extra-time-link.tsx"
import { siteLink } from "../../learning/course/page-link.ts"
import { SharePanel } from "../../learning/share/share-panel.tsx"
import { shareText } from "../../learning/share/share-text.ts"
import { useScreen } from "../../navigation/navigate.ts"
import { isExam } from "../../navigation/shown-exam.ts"
import { Button } from "../../widgets/button.tsx"
import { lazyComponent } from "../../widgets/lazy.tsx"
import { useText } from "../../widgets/text.ts"
import { Window } from "../../widgets/window.tsx"
import { ClusterShare } from "./cluster-share.tsx"
import { useSubjects, type Subject } from "./share-subjects.ts"
import type { ShortLink } from "./short-link.ts"

const onDemand = { heavy: true, placeholder: "share>making" } as const
const FigureShare = lazyComponent(
  async () => (await import("../../learning/share/figure-share.tsx")).FigureShare,
  onDemand,
)
const ImportedScenarioShare = lazyComponent(
  async () => (await import("../../instructor/builder/scenario-share.tsx")).ImportedScenarioShare,
  onDemand,
)

/** The Share dialog, for whatever is on screen. */
export function Share(): ReactNode {
  const t = useText()
  const subjects = useSubjects()
  const [chosen, setChosen] = useState<Subject["type"] | undefined>(sharing.getState().replay && "cluster")
  const subject = subjects.find(({ type }) => type === chosen) ?? subjects[0]
  function formsOf(shown: Subject): ReactNode {
    if ("source" in shown) return <FigureShare source={shown.source} />
    if ("drill" in shown) return <ImportedScenarioShare drill={shown.drill} />
    if ("query" in shown) return <MaterialShare {...shown} />
    return <ClusterShare />
  }
  return (
    <Window
      title={t("share>open")}
      className="grid w-[min(560px,calc(100vw-24px))] grid-cols-1 gap-3 overflow-y-auto"
      testId="share"
      close={closeSharing}
    >
      {subjects.length > 1 && (
        <fieldset aria-label={shareText("what")} className="flex flex-wrap gap-1.5">
          {subjects.map(({ type }) => (
            <label
              key={type}
              className="flex min-h-8 cursor-pointer items-center gap-1.5 rounded-card border border-line px-2.5 hover:bg-hover has-checked:border-accent"
            >
              <input
                type="radio"
                name="share-subject"
                className="accent-accent"
                checked={type === subject?.type}
                onChange={() => setChosen(type)}
                data-testid={`share-${type}`}
              />
              {type === "cluster" ? t("share>exact") : shareText(`subject>${type}`)}
            </label>
          ))}
        </fieldset>
      )}
      {subject && formsOf(subject)}
      <Button variant="secondary" className="ml-auto" onClick={closeSharing}>
        {t("share>close")}
      </Button>
    </Window>
  )
}

function MaterialShare({ type, query }: ShortLink): ReactNode {
  const t = useText()
  const opensExam = useScreen((screen) => "source" in screen && isExam(screen.source.scenario))
  return (
    <>
      <p className="text-muted">{t(`share>short>${type}`)}</p>
      <SharePanel link={query} isExam={opensExam} />
      {type === "scenario" && <ExtraTimeLink link={siteLink(query)} />}
    </>
  )
}

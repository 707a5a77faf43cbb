import { Dices, Repeat, Siren } from "lucide-react"
import type { ReactNode } from "react"
import type { Catalog } from "../../../teaching/lessons/contract.ts"
import { openScenario } from "../../navigation/links.ts"
import { useCompact } from "../../platform/use-compact.ts"
import { Button } from "../../widgets/button.tsx"
import { useText } from "../../widgets/text.ts"
import { useChosenPath } from "../course/chosen-path.ts"
import { isAssigned, lessonsIn, useLibrary } from "../course/library.ts"
import { pickDrill } from "../course/overview.ts"
import { pageLink } from "../course/page-link.ts"
import { useProgress } from "../course/progress.ts"
import { todaysIncident } from "../practice/generate-incident.ts"
import { todaysPractice } from "../practice/task-sets.ts"
import { QuizOffer } from "../quiz/quiz-offer.tsx"
import { newSeed } from "../scenario/runner/actions.ts"
import { MasterySection } from "./mastery-section.tsx"
import { Offer, offerRow, RunningScenario } from "./offer.tsx"
import { OnCall } from "./on-call.tsx"
import { Section } from "./parts.tsx"
import type { LinkProps } from "./place.ts"
import { PracticeCard } from "./practice-card.tsx"
import { Group } from "./rows.tsx"

const linkToScenario = (name: string): LinkProps => ({
  href: pageLink("scenario", name),
  onOpen: () => openScenario({ name }),
})

/** Tasks, incidents, exams and drills, and what the learner has mastered with them. */
export function PracticePage({ catalog }: { readonly catalog: Catalog }): ReactNode {
  const t = useText()
  const library = useLibrary()
  const chosen = useChosenPath()
  const compact = useCompact()
  const results = useProgress((state) => state.scenarios)
  const unassigned = catalog.syllabus ? [] : catalog.drills.filter(({ path }) => !isAssigned(library, path))
  const drills = unassigned.filter(({ tasks }) => tasks === undefined)
  const exams = unassigned.filter(({ tasks }) => tasks !== undefined)
  const openRandomDrill = (): void => {
    const drill = pickDrill(drills, results, Math.random())
    if (drill) openScenario({ drill, seed: newSeed() })
  }
  return (
    <>
      <Section title={t("practice>title")} about={t("course>places>practiceHint")}>
        <RunningScenario />
        <section aria-label={t("course>today")} className={offerRow}>
          {!catalog.syllabus && (
            <Offer
              icon={Repeat}
              title={t("practice>daily")}
              about={t("practice>dailyHint")}
              {...linkToScenario(todaysPractice)}
            />
          )}
          <Offer
            icon={Siren}
            title={t("course>todaysIncident")}
            about={t("course>todaysIncidentHint")}
            {...linkToScenario(todaysIncident)}
          />
        </section>
        <div className="grid grid-cols-1 gap-4 *:flex *:flex-col *:rounded-xl *:bg-raised *:p-5 @4xl:grid-cols-3 [&>*>p:first-of-type]:grow">
          <OnCall />
          <PracticeCard />
          <QuizOffer />
        </div>
        <Group
          title={t("course>practiceExams")}
          about={t("course>practiceExamsHint")}
          items={exams}
          testId="practice-exams"
        />
        <Group
          title={t("course>drills")}
          about={t("scenario>hint")}
          items={drills}
          controls={
            <Button icon={Dices} onClick={openRandomDrill} data-testid="random-drill">
              {t("course>randomDrill")}
            </Button>
          }
          isFolded={compact}
          testId="scenarios"
        />
      </Section>
      {(!catalog.syllabus || chosen) && <MasterySection lessons={lessonsIn(library)} exam={chosen?.path.exam} />}
    </>
  )
}

id: monday
title: Monday workshop
tracks:
- title: Afternoon
  items:
  - {drill: no-endpoints, weight: 2}
  - {incident: on-call, level: 1, topic: routing, edition: 2}
  - {exam: midterm, title: Midterm test, tracks: [basics], count: 2, minutes: 10, edition: 2}

# Corrections of false statements in released lessons. Each replaces text in every released lesson.md that has it:
#
#   - lesson: services
#     wrong: The false statement, exactly as released.
#     right: The true statement.
[]

"""Word lists, model-written or counted by script: facts about names, places and ordinary words."""

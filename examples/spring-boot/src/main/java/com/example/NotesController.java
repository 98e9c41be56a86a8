package com.example;

import io.kittenfs.client.Body;
import io.kittenfs.client.KittenClient;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.PutMapping;
import org.springframework.web.bind.annotation.RequestBody;
import org.springframework.web.bind.annotation.RestController;

@RestController
record NotesController(KittenClient store) {
  @PutMapping("/notes/{name}")
  void put(@PathVariable String name, @RequestBody String text) {
    store.put("notes/" + name, Body.of(text));
  }
}

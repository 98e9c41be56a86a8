package com.example;

import io.kittenfs.client.KittenClient;
import java.util.ArrayList;
import java.util.List;

/** The code under test. */
record Notes(KittenClient client) {
  private static final String FOLDER = "notes/";

  List<String> names() {
    List<String> names = new ArrayList<>();
    client.listFolder(FOLDER).forEach(entry -> names.add(entry.key().substring(FOLDER.length())));
    return names;
  }
}
